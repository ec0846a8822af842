import { first } from 'virtual:first-lab';
import type { LabCatalogue, LabSummary } from '../ports';
import { fetchPrebuilt } from '../worlds/prebuilt-worlds';
import { labCatalogue } from './catalogue';

/**
 * The labs that the page was built with. Their list grows with the course, so the first prompt doesn't wait for it: until
 * `listAll` the catalogue knows a newcomer's lab, and those that it has met by their cards.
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
    // Foreign labs come from the shelf.
    if (knows(id) || id.includes('@')) return;
    const card = await fetchPrebuilt<LabSummary>(`card/${id}`);
    if (!card) await catalogue.listAll?.();
    else if (!knows(id)) list([card]);
  };
  return catalogue;
}
