import { first } from 'virtual:first-lab';
import type { LabCatalogue, LabSummary } from '../ports';
import { fetchPrebuilt } from '../worlds/prebuilt-worlds';
import { labCatalogue } from './catalogue';

/**
 * The built-in labs. The first prompt doesn't wait for the full list, which grows with the course. Until `listAll` is
 * called, the catalogue holds only the first lab and those added by `loadSummary`.
 */
export function builtLabs(): LabCatalogue {
  const index = () => import('virtual:labs');
  const catalogue: LabCatalogue = labCatalogue(first, async (id) => (await index()).read(id));
  const list = (labs: readonly LabSummary[]) => {
    const others = catalogue.labs.filter(({ id }) => !labs.some((lab) => lab.id === id));
    Object.assign(catalogue, { labs: [...labs, ...others] });
  };
  const knows = (id: string) => catalogue.labs.some((lab) => lab.id === id);
  catalogue.listAll = async () => list((await index()).labs);
  catalogue.loadSummary = async (id) => {
    // Imported labs (`name@hash`) are listed by ImportedLabs.
    if (knows(id) || id.includes('@')) return;
    const card = await fetchPrebuilt<LabSummary>(`card/${id}`);
    if (!card) await catalogue.listAll?.();
    else if (!knows(id)) list([card]);
  };
  return catalogue;
}
