import MarkdownIt from 'markdown-it';
import { LIMITS } from '../../../lab/format/limits';
import { type Command, commandsFor, fenceMachines, linkedGoals } from '../../../lab/format/text-notation';

/** A piece of lab text: rendered prose, or a command for one or more machines, which gets its own buttons. */
export type Block =
  | { readonly kind: 'html'; readonly html: string }
  | { readonly kind: 'command'; readonly commands: readonly Command[] };

/** The text from one heading to the next. With goals, it is a step of a guided lab, and includes its subheadings. */
export interface Section {
  readonly goals: readonly string[];
  readonly blocks: readonly Block[];
}

// Raw HTML is disabled because labs come from untrusted authors.
const markdown = new MarkdownIt({ html: false, linkify: false, typographer: false });

markdown.block.ruler.before('lheading', 'goals', (state, line) => {
  const goals = linkedGoals(state.getLines(line, line + 1, 0, false));
  if (!goals) return false;
  state.push('goals', '', 0).meta = { goals };
  state.line = line + 1;
  return true;
});
markdown.renderer.rules.goals = () => '';

type Tokens = ReturnType<typeof markdown.parse>;

const EMBEDDED_IMAGE = /^data:image\/(png|jpeg|gif|webp|svg\+xml);base64,/;
/** Limits the total attribute size: one long reference-style URL can be expanded thousands of times. */
const ATTRIBUTES_MAX = LIMITS.bytes * 2;

const defaultValidateLink = markdown.validateLink;
markdown.validateLink = (url) => EMBEDDED_IMAGE.test(url) || defaultValidateLink(url);

/** Prevents rendering from making network requests: only embedded images are shown, and links open in a new tab. */
function sanitizeLinks(tokens: Tokens): void {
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

export const parseBlocks = (text: string): Block[] => parseSections(text).flatMap(({ blocks }) => blocks);

/** A text without steps is a single section. */
export function parseSections(text: string): Section[] {
  const tokens = markdown.parse(text, {});
  sanitizeLinks(tokens);
  const hasSteps = tokens.some(({ type }) => type === 'goals');
  const starts = [{ at: 0, tag: '', goals: [] as string[] }];
  for (const [at, { type, tag, level }] of tokens.entries()) {
    if (!hasSteps || type !== 'heading_open' || level > 0) continue;
    // A heading is three tokens.
    const link = tokens[at + 3];
    const goals = link?.type === 'goals' ? (link.meta?.goals as string[]) : [];
    const open = starts.at(-1);
    const isWithinStep = goals.length === 0 && open !== undefined && open.goals.length > 0 && tag > open.tag;
    if (!isWithinStep) starts.push({ at, tag, goals });
  }
  return starts
    .map(({ at, goals }, index) => ({ goals, blocks: blocksOf(tokens.slice(at, starts[index + 1]?.at)) }))
    .filter(({ blocks }) => blocks.length > 0);
}

function blocksOf(tokens: Tokens): Block[] {
  const blocks: Block[] = [];
  let prose: Tokens = [];
  const flush = () => {
    if (prose.length > 0) blocks.push({ kind: 'html', html: markdown.renderer.render(prose, markdown.options, {}) });
    prose = [];
  };
  for (const token of tokens) {
    const machines = token.type === 'fence' && token.level === 0 ? fenceMachines(token.info) : [];
    if (machines.length === 0) {
      prose.push(token);
    } else {
      flush();
      blocks.push({ kind: 'command', commands: commandsFor(machines, token.content.replace(/\n$/, '')) });
    }
  }
  flush();
  return blocks;
}
