import MarkdownIt from 'markdown-it';
import { LIMITS } from '../../../lab/format/limits';

/** A section of lab text: rendered prose, or a command that gets its own buttons. */
export type Block =
  | { readonly kind: 'html'; readonly html: string }
  | { readonly kind: 'command'; readonly machine: string; readonly text: string };

// Raw HTML is disabled because labs come from untrusted authors.
const markdown = new MarkdownIt({ html: false, linkify: false, typographer: false });

const EMBEDDED_IMAGE = /^data:image\/(png|jpeg|gif|webp|svg\+xml);base64,/;
/** Limits the total attribute size: one long reference-style URL can be expanded thousands of times. */
const ATTRIBUTES_MAX = LIMITS.bytes * 2;

const defaultValidateLink = markdown.validateLink;
markdown.validateLink = (url) => EMBEDDED_IMAGE.test(url) || defaultValidateLink(url);

/** Prevents rendering from making network requests: only embedded images are shown, and links open in a new tab. */
function sanitizeLinks(tokens: ReturnType<typeof markdown.parse>): void {
  let budget = ATTRIBUTES_MAX;
  for (const token of tokens.flatMap(({ children }) => children ?? [])) {
    for (const [, value] of token.attrs ?? []) budget -= String(value).length;
    const url = budget < 0 ? '' : String(token.attrGet('src') ?? token.attrGet('href') ?? '');
    if (token.type === 'image' && !EMBEDDED_IMAGE.test(url)) token.type = 'text';
    if (token.type !== 'link_open' || url.startsWith('#')) continue;
    token.attrs = /^(https?:\/\/|mailto:)/i.test(url)
      ? [
          ['href', url],
          ['title', url],
          ['target', '_blank'],
          ['rel', 'noopener noreferrer'],
        ]
      : null;
  }
}

/** Returns the target machine of a code fence such as ```` ```sh node1 ```` or ```` ```node1 ````, if it names one. */
function commandMachine(info: string): string | null {
  const words = info.trim().split(/\s+/).filter(Boolean);
  const [first, second] = words;
  if (first === undefined) return null;
  if (['sh', 'bash', 'shell', 'console'].includes(first)) return second?.replace(/^@|^on=/, '') ?? null;
  return /^(host|node\d+|qdevice|[a-z]+-?node\d+)$/.test(first) ? first : null;
}

export function parseBlocks(text: string): Block[] {
  const tokens = markdown.parse(text, {});
  sanitizeLinks(tokens);
  const blocks: Block[] = [];
  let prose: typeof tokens = [];
  const flush = () => {
    if (prose.length > 0) blocks.push({ kind: 'html', html: markdown.renderer.render(prose, markdown.options, {}) });
    prose = [];
  };
  for (const token of tokens) {
    const machine = token.type === 'fence' && token.level === 0 ? commandMachine(token.info) : null;
    if (machine === null) {
      prose.push(token);
    } else {
      flush();
      blocks.push({ kind: 'command', machine, text: token.content.replace(/\n$/, '') });
    }
  }
  flush();
  return blocks;
}
