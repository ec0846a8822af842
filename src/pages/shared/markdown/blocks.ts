import MarkdownIt from 'markdown-it';
import { LIMITS } from '../../../lab/format/limits';
import {
  CAUTION_MARK,
  type Command,
  commandsFor,
  fenceMachines,
  fenceRole,
  linkedGoals,
  type NodeRole,
  QUESTION_MARK,
} from '../../../lab/format/text-notation';

/** A piece of lab text: rendered prose, or a command for one or more machines, which gets its own buttons. */
export type PlainBlock =
  | { readonly kind: 'html'; readonly html: string }
  | { readonly kind: 'command'; readonly commands: readonly Command[]; readonly role?: NodeRole };

/** Blocks that stay hidden until the reader asks for them, such as the answer to a question. */
export interface Details {
  readonly kind: 'details';
  readonly summary: string;
  readonly blocks: readonly PlainBlock[];
}

/** A `question` marks where a step asks the questions among its goals. */
export type Block = PlainBlock | Details | { readonly kind: 'question' };

/** The text from one heading to the next. With a title, it is a step of a guided lab, and includes its subheadings. */
export interface Section {
  /** The heading as plain text. It is also the first block. */
  readonly title?: string;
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

markdown.block.ruler.before('lheading', 'question', (state, line) => {
  if (!QUESTION_MARK.test(state.getLines(line, line + 1, 0, false))) return false;
  state.push('question', '', 0);
  state.line = line + 1;
  return true;
});
markdown.renderer.rules.question = () => '';

markdown.block.ruler.before('lheading', 'caution', (state, line) => {
  if (!CAUTION_MARK.test(state.getLines(line, line + 1, 0, false))) return false;
  state.line = line + 1;
  return true;
});

/** A browser would break `--enable` or `iscsi-target` after a hyphen. A word that is longer than a step's line needs the break. */
const HYPHENATED = /(?<!\S)(?=\S*-)\S{2,34}(?!\S)|(?<!\S)--?\w[\w-]{0,24}/g;

markdown.renderer.rules.code_inline = (tokens, at) =>
  `<code>${markdown.utils.escapeHtml(tokens[at]?.content ?? '').replace(HYPHENATED, '<span class="word">$&</span>')}</code>`;

const DETAILS_TAG = /^(?:<details><summary>([^<]+)<\/summary>|<\/details>)\s*$/;

markdown.block.ruler.before(
  'lheading',
  'details',
  (state, line, _end, isLookingAhead) => {
    const tag = DETAILS_TAG.exec(state.getLines(line, line + 1, 0, false));
    if (!tag) return false;
    if (isLookingAhead) return true;
    if (state.level > 0) return false;

    const [, summary = ''] = tag;
    state.push(summary ? 'details_open' : 'details_close', '', 0).content = summary;
    state.line = line + 1;
    return true;
  },
  { alt: ['paragraph'] },
);

type Tokens = ReturnType<typeof markdown.parse>;

const HEADING_TOKENS = 3;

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

/** The whole text with its details expanded, as on paper. */
export const parseBlocks = (text: string): PlainBlock[] =>
  parseSections(text).flatMap(({ blocks }) => blocks.flatMap(expanded));

export function expanded(block: Block): PlainBlock[] {
  if (block.kind === 'question') return [];
  if (block.kind !== 'details') return [block];
  return [{ kind: 'html', html: `<p><em>${markdown.utils.escapeHtml(block.summary)}</em></p>` }, ...block.blocks];
}

/** A step begins at each `##` heading and at each heading with goals. A lab's title and what follows it is no step. */
export function parseSections(text: string): Section[] {
  const tokens = markdown.parse(text, {});
  sanitizeLinks(tokens);
  const starts = [{ at: 0, tag: '', goals: [] as string[] }];
  let isFolded = false;
  for (const [at, { type, tag, level }] of tokens.entries()) {
    if (type.startsWith('details_')) isFolded = type === 'details_open';
    if (type !== 'heading_open' || level > 0) continue;
    const link = tokens[at + HEADING_TOKENS];
    const goals = link?.type === 'goals' ? (link.meta?.goals as string[]) : [];
    const open = starts.at(-1)?.tag ?? '';
    const isStep = goals.length > 0 || (!isFolded && (open ? tag <= open || tag === 'h2' : tag === 'h2'));
    if (isStep) starts.push({ at, tag, goals });
  }
  return starts
    .map(({ at, tag, goals }, index): Section => {
      const own = tokens.slice(at, starts[index + 1]?.at);
      if (!tag) return { goals, blocks: blocksOf(own) };
      const title = (own[1]?.children ?? []).map(({ content }) => content).join('');
      const body = own.slice(HEADING_TOKENS).filter(({ type }) => type !== 'goals');
      return { title, goals, blocks: [...plainBlocksOf(own.slice(0, HEADING_TOKENS)), ...blocksOf(body)] };
    })
    .filter(({ blocks }) => blocks.length > 0);
}

/** Details don't nest: they end at the next tag, at a question, or with their section. */
function blocksOf(tokens: Tokens): Block[] {
  const parts = [{ type: '', summary: '', content: [] as Tokens }];
  for (const token of tokens) {
    const { type, level, content: summary } = token;
    if (type.startsWith('details_') || (type === 'question' && level === 0)) parts.push({ type, summary, content: [] });
    else parts.at(-1)?.content.push(token);
  }

  return parts.flatMap(({ type, summary, content }): Block[] => {
    const blocks = plainBlocksOf(content);
    if (type === 'question') return [{ kind: 'question' }, ...blocks];
    return summary ? [{ kind: 'details', summary, blocks }] : blocks;
  });
}

function plainBlocksOf(tokens: Tokens): PlainBlock[] {
  const blocks: PlainBlock[] = [];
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
      const commands = commandsFor(machines, token.content.replace(/\n$/, ''));
      blocks.push({ kind: 'command', commands, role: fenceRole(token.info) });
    }
  }
  flush();
  return blocks;
}
