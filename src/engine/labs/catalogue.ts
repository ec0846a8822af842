import type { LabFiles } from '../../lab/format/files';
import type { LabCatalogue, LabRoomPort, LabSummary } from '../ports';

export type WholeCatalogue = Required<Omit<LabCatalogue, 'meet' | 'listAll'>>;

/**
 * The lab room for the engine. Reading a lab needs a YAML parser, a schema and CEL, which the first prompt must not wait
 * for: they come with the first lab.
 */
export function labCatalogue(labs: readonly LabSummary[], read: (id: string) => Promise<LabFiles>): WholeCatalogue {
  let made: Promise<LabRoomPort> | undefined;
  const room = () => (made ??= import('./lab-registry').then(({ LabRoom }) => new LabRoom(catalogue, read)));
  const catalogue: WholeCatalogue = {
    labs,
    room,
    load: async (id) => (await room()).load(id),
    files: async (id) => (await room()).catalogue.files(id),
    add: async (files) => (await room()).add(files).id,
  };
  return catalogue;
}
