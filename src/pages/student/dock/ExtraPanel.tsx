import { EXTRAS } from './extras';

/** Empty for a name that only a layout of another release has. */
export function ExtraPanel({ name }: { name: string }) {
  const Panel = EXTRAS[name]?.Panel;
  return Panel ? <Panel /> : null;
}
