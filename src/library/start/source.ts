import type { GivenFile } from '../../incidents/files/unpack';
import type { CreateOptions } from '../api';
import { ClusterError } from '../cluster-error';

/** What a cluster starts from. Errors call it `name`. */
export type Source =
  | { readonly world: string }
  | { readonly site: string; readonly name: string }
  | { readonly saved: Uint8Array; readonly name: string }
  | { readonly files: readonly GivenFile[] };

/** Throws ClusterError. */
export function sourceOf({ world, site, saved, files }: CreateOptions): Source {
  const sources: Source[] = [];
  if (world !== undefined) sources.push({ world });
  if (site !== undefined) sources.push({ site: siteText(site), name: 'site' });
  if (saved !== undefined) sources.push({ saved, name: 'the saved world' });
  if (files !== undefined) sources.push({ files: Object.entries(files).map(givenFile) });

  const [source, another] = sources;
  if (!source || another) throw new ClusterError('invalid-input', 'give exactly one of world, site, saved and files');
  return source;
}

function siteText(site: string | object): string {
  if (typeof site !== 'string') return JSON.stringify(site);
  if (/^\S+\.ya?ml$/i.test(site))
    throw new ClusterError('invalid-input', `site takes the text of ${site}, not its name`);
  return site;
}

function givenFile([path, content]: [string, string | Uint8Array]): GivenFile {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  return { path, bytes, time: Date.now(), isFromArchive: false };
}
