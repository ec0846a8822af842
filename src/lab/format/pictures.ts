import { entryOf } from '../../kernel/records';
import { bytesOf, isBinary, type LabFiles } from './files';
import { LIMITS } from './limits';

/** Matches `![words](path`, or code, in which pictures are ignored. */
const PICTURE = /^```[\s\S]*?^```|`[^`\n]{1,500}`|(!\[[^\]\n]{0,300}\]\( ?)(<[^>\n]{1,300}>|[^\s)]{1,2000})/gm;

const pathOf = (written: string) => written.replace(/^<|>$/g, '').replace(/^\.\//, '').replaceAll('%20', ' ');

/** The pictures that a text shows, and where. */
export function picturesIn(markdown: string): { readonly path: string; readonly at: number }[] {
  return [...markdown.matchAll(PICTURE)].flatMap(({ 2: written, index }) =>
    written === undefined || written.startsWith('data:') ? [] : { path: pathOf(written), at: index },
  );
}

export const picturesOf = (files: LabFiles): string[] =>
  Object.keys(files).filter((path) => /\.(png|jpe?g|gif|webp|svg)$/i.test(path));

/** Inlines the pictures of the lab's folder; the page shows no others. SVG in an `img` cannot run scripts or load anything. */
export function withPictures(markdown: string, files: LabFiles): string {
  const pictures = picturesOf(files);
  let room = LIMITS.bytes * 1.5;
  return markdown.replace(PICTURE, (whole, opening?: string, written = '') => {
    const content = pictures.includes(pathOf(written)) ? entryOf(files, pathOf(written)) : undefined;
    room -= content?.length ?? 0;
    if (content === undefined || room < 0) return whole;
    return opening + (isBinary(content) ? content : `data:image/svg+xml;base64,${bytesOf(content).toBase64()}`);
  });
}
