import { extraNamed } from './extras';

export function ExtraPanel({ name }: { name: string }) {
  const Panel = extraNamed(name)?.Panel;
  return Panel ? <Panel /> : null;
}
