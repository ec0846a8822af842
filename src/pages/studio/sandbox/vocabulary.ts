import { worldFacts } from '../../../analysis/facts/world-facts';
import { entryOf } from '../../../kernel/records';
import { FUNCTIONS } from '../../../lab/expressions/functions';
import { labJsonSchema } from '../../../lab/format/json-schema';
import { stageNames } from '../../../lab/worlds/stages';
import { worldNames } from '../../../lab/worlds/worlds';
import type { Language } from '../../../text/translated';
import type { World } from '../../../world/world';
import type { Vocabulary } from '../editor/completion';
import type { JsonSchema } from '../editor/json-schema';

/** Collects the names that completion offers, from the lab format and from a world. */
export function vocabularyOf(world: World, language: Language): Omit<Vocabulary, 'labs' | 'variables'> {
  const view = worldFacts(world);
  const machines = Object.entries(view.machines);
  return {
    schema: labJsonSchema(language) as JsonSchema,
    roots: Object.keys(view),
    functions: FUNCTIONS,
    worlds: [...worldNames, ...stageNames],
    machines: Object.keys(view.machines),
    networks: Object.keys(view.networks),
    cables: machines.flatMap(([name, { networks }]) =>
      Object.keys(networks).flatMap((nic) => (entryOf(networks, nic) ? `${name} ${nic}` : [])),
    ),
    nodes: machines.flatMap(([, { cluster }]) => cluster.nodes),
    resources: machines.flatMap(([, { cluster }]) => Object.keys(cluster.resources)),
  };
}
