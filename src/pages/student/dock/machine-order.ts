import type { PublicView } from '../../../engine/view';

/** The host, and then the guests by name. The view lists them as they appeared, which differs from visit to visit. */
export const machineNames = ({ machines }: Pick<PublicView, 'machines'>): string[] =>
  Object.values(machines)
    .sort(
      (a, b) =>
        Number(b.kind === 'hypervisor') - Number(a.kind === 'hypervisor') ||
        a.name.localeCompare(b.name, 'en', { numeric: true }),
    )
    .map(({ name }) => name);
