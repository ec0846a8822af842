import { entryOf } from '../../../kernel/records';
import { EXTRAS } from './extras';

/** Renders nothing for an unknown name, which a layout saved by another release may contain. */
export function ExtraPanel({ name }: { name: string }) {
  const Panel = entryOf(EXTRAS, name)?.Panel;
  return Panel ? <Panel /> : null;
}
