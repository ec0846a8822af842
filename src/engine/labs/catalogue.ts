import type { LabSource } from '../../lab/catalogue';
import type { LabCatalogue, LabRegistryPort, LabSummary } from '../ports';

export type WholeCatalogue = Required<LabCatalogue>;

/**
 * A catalogue that loads the lab reader on first use. Reading a lab needs CEL and the grader, which the
 * first prompt must not wait for.
 */
export function labCatalogue(
  labs: readonly LabSummary[],
  read: LabSource['read'],
  prebuilt: Pick<LabSource, 'readChecked' | 'readStart'> = {},
): WholeCatalogue {
  let loading: Promise<LabRegistryPort> | undefined;
  const registry = () =>
    (loading ??= import('./lab-registry').then(({ LabRegistry }) => new LabRegistry(catalogue, { read, ...prebuilt })));
  const catalogue: WholeCatalogue = {
    labs,
    registry,
    load: async (id) => (await registry()).load(id),
    files: async (id) => (await registry()).catalogue.files(id),
    add: async (files) => (await (await registry()).add(files)).id,
  };
  return catalogue;
}
