import { type AgentMetadata, loadAgents } from '../../../agents/metadata';
import { entryOf } from '../../../kernel/records';
import type { Option } from '../../kit/options';
import { optionList } from '../../kit/options';

/** An option of a fence agent. Its key is the name that it has on standard input. */
export interface FenceOption extends Option {
  readonly synopsis: string;
  /** `string`, `boolean`, `integer`, `second`, `select`. */
  readonly type: string;
  readonly default: string | null;
  readonly values: readonly string[] | null;
  /** Our words on it. */
  readonly words: string;
}

/** What an agent is: its options in the order of its usage screen, and its actions. */
export interface FenceFacts {
  readonly type: string;
  readonly options: readonly FenceOption[];
  readonly actions: readonly string[];
  readonly metadata: AgentMetadata;
  readonly descriptions: readonly [short: string, long: string, parameters: Readonly<Record<string, string>>];
  /** Names from before, and the options that have taken their place. */
  readonly oldNames: ReadonlyMap<string, string>;
  /** Whether one has to log in to the device. */
  readonly logsIn: boolean;
}

const keyOf = (name: string) => name.replaceAll('-', '_');

/** Combines an agent's metadata with its options, given in the notation of `optionList` and in the order of its usage text. */
export async function factsOf(type: string, synopses: readonly string[]): Promise<FenceFacts> {
  const catalogue = await loadAgents();
  const metadata = catalogue.agent('stonith', null, type);
  if (!metadata) throw new Error(`nothing is known of ${type}`);
  const [short = '', long = '', parameters = {}] = catalogue.descriptions('stonith', null, type);
  const options = optionList(...synopses).map((option, at): FenceOption => {
    const key = keyOf(option.long?.[0] ?? option.key);
    const parameter = metadata.parameters.find(({ name }) => name === key);
    const kind = parameter?.type ?? 'string';
    return {
      ...option,
      key,
      value: kind === 'boolean' || (!option.long && option.value === 'none') ? 'none' : 'required',
      synopsis: (synopses[at] ?? '').replace(/^\w+: /, ''),
      type: kind,
      default: parameter?.default ?? null,
      values: parameter?.values ?? null,
      words: entryOf(parameters, key) ?? '',
    };
  });
  const oldNames = metadata.parameters.flatMap(({ name, deprecatedBy }) =>
    deprecatedBy.map((now): [string, string] => [name, now]),
  );
  return {
    type,
    options,
    // pcs adds the two that devices have as resources.
    actions: metadata.actions.flatMap(({ name = 'start' }) => (name === 'start' || name === 'stop' ? [] : name)),
    metadata,
    descriptions: [short, long, parameters],
    oldNames: new Map(oldNames),
    logsIn: metadata.parameters.some(({ name, required }) => name === 'username' && required),
  };
}
