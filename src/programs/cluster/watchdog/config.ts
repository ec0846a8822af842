/** Reads watchdog.conf. Of the daemon's many checks, only the test directory is simulated. */
import { namesIn } from '../../../kernel/support';

/** Times are in seconds. */
export interface Config {
  readonly directory: string;
  readonly interval: number;
  readonly timeouts: Readonly<Record<'test' | 'repair' | 'retry', number>>;
  readonly repairMaximum: number;
  readonly unsimulated: readonly string[];
}

const HARMLESS = 'realtime priority logtick sigterm-delay';

export function parseConfig(text: string): Config {
  const unread = new Map(
    [...text.matchAll(/^[ \t]*([\w-]+)[ \t]*=(.*)/gm)].map(([, key = '', value = '']) => [key, value.trim()]),
  );
  const take = (key: string) => {
    const value = unread.get(key);
    unread.delete(key);
    return value;
  };
  const number = (key: string, otherwise: number) => Number(/^\d+/.exec(take(key) ?? '')?.[0] ?? otherwise);

  const retry = number('retry-timeout', 60);
  return {
    directory: take('test-directory') ?? '/etc/watchdog.d',
    interval: Math.max(1, number('interval', 1)),
    timeouts: {
      test: number('test-timeout', 60),
      repair: number('repair-timeout', 60),
      retry: take('softboot-option') === 'yes' ? 0 : retry,
    },
    repairMaximum: number('repair-maximum', 1),
    unsimulated: [...unread.keys()].filter((key) => unread.get(key) && !namesIn(HARMLESS).includes(key)),
  };
}
