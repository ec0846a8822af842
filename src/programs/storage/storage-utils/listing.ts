import type { Usage } from '../../../storage/space';
import type { Field, ListingFormat } from '../../kit/listing';
import { optionList } from '../../kit/options';
import { formatSize, utilLinuxSize } from '../../kit/size';

/** What util-linux's listings have in common. */
export const LISTING_OPTIONS = optionList(
  '-b, --bytes',
  '-J, --json',
  '-l, --list',
  'bare: -n, --noheadings',
  '-o, --output=VALUE',
  '-P, --pairs',
  '-r, --raw',
);

export function formatOf(options: { has(key: 'json' | 'pairs' | 'raw'): boolean }): ListingFormat {
  return (['json', 'pairs', 'raw'] as const).find((format) => options.has(format)) ?? 'table';
}

export const sizeText = (count: number, inBytes: boolean): string =>
  inBytes ? String(count) : formatSize(count, utilLinuxSize);

/** The columns that say how full a file system is. */
export function usageFields<Item>(
  prefix: string,
  usageOf: (item: Item) => Usage | null | undefined,
  inBytes: boolean,
): Field<Item>[] {
  const columns: Record<string, (usage: Usage) => string> = {
    SIZE: ({ size }) => sizeText(size, inBytes),
    USED: ({ used }) => sizeText(used, inBytes),
    AVAIL: ({ available }) => sizeText(available, inBytes),
    'USE%': ({ used, size }) => `${Math.round((used * 100) / size)}%`,
  };
  return Object.entries(columns).map(([name, show]) => ({
    name: prefix + name,
    align: 'right',
    value(item) {
      const usage = usageOf(item);
      return usage ? show(usage) : '';
    },
  }));
}
