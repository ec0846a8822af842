import { type Command, command, lazy, type Router } from '../router';
import type { Kind } from './defaults';

/** `pcs resource defaults` and `pcs resource op defaults`. */
export function defaults(kind: Kind): Router {
  const assignment: Command = command(
    '-f',
    lazy(async () => (await import('./defaults')).assign(kind)),
  );
  return {
    otherwise: 'config',
    assignment,
    commands: {
      config: command(
        '--all --full --no-expire-check -f',
        lazy(async () => (await import('./defaults')).show(kind)),
      ),
      update: command(
        '-f',
        lazy(async () => (await import('./defaults')).update(kind)),
      ),
      set: {
        commands: {
          create: command(
            '--force -f',
            lazy(async () => (await import('./defaults')).create(kind)),
          ),
          delete: command(
            '-f',
            lazy(async () => (await import('./defaults')).deleteSets(kind)),
          ),
          remove: command(
            '-f',
            lazy(async () => (await import('./defaults')).deleteSets(kind)),
          ),
          update: command(
            '-f',
            lazy(async () => (await import('./defaults')).updateSet(kind)),
          ),
        },
      },
    },
  };
}
