import { fetchFile } from '../downloads/download';

/** Downloads the checkpoints of a lab with steps, as tools/build/pack-checkpoints.ts has written them. */
export function fetchCheckpoints<Content>(url: string): Promise<Content> {
  const decoder = import('fzstd');

  return fetchFile(url, async (body) => {
    const bytes = (await decoder).decompress(new Uint8Array(await body.arrayBuffer()));
    return JSON.parse(new TextDecoder().decode(bytes)) as Content;
  });
}
