import type { PublicView } from '../../../engine/view';

/** The host, the numbered guests, and then the others. The view lists them as they appeared, which differs from visit to visit. */
export const machineNames = ({ machines }: Pick<PublicView, 'machines'>): string[] =>
  Object.values(machines)
    .sort(
      (a, b) =>
        Number(b.kind === 'hypervisor') - Number(a.kind === 'hypervisor') ||
        Number(/\d$/.test(b.name)) - Number(/\d$/.test(a.name)) ||
        a.name.localeCompare(b.name, 'en', { numeric: true }),
    )
    .map(({ name }) => name);
