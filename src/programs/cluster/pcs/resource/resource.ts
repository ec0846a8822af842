import { defaults } from '../defaults/commands';
import { oldShow } from '../replaced';
import { command, lazy, type Router } from '../router';
import { resourcesStatus } from '../status/resources';
import { create } from './create';

const CREATE = '--after --agent-validation --before --disabled --force --group --no-default-ops --wait -f';

const DEBUG = ['debug-start', 'debug-stop', 'debug-promote', 'debug-demote', 'debug-monitor'];

/** Of resources and of fence devices alike. */
export const failcounts: Router = {
  otherwise: 'show',
  commands: {
    show: command(
      '--full -f',
      lazy(async () => (await import('./upkeep')).failcount),
    ),
  },
};

export const resource: Router = {
  otherwise: 'status',
  commands: {
    status: command('--hide-inactive -f', resourcesStatus(false)),
    show: oldShow('resource'),
    config: command(
      '--output-format -f',
      lazy(async () => (await import('./show')).showConfig(false)),
    ),
    list: command(
      '--nodesc',
      lazy(async () => (await import('./agents')).list),
    ),
    describe: command(
      '--full',
      lazy(async () => (await import('./agents')).describeAgent(false)),
    ),
    create: command(CREATE, create),
    delete: command(
      '--force -f',
      lazy(async () => (await import('./delete')).deleteCommand(false)),
    ),
    remove: command(
      '--force -f',
      lazy(async () => (await import('./delete')).deleteCommand(false)),
    ),
    enable: command(
      '--wait -f',
      lazy(async () => (await import('./enable')).switchRole(true, false)),
    ),
    disable: command(
      '--brief --no-strict --safe --simulate --wait -f',
      lazy(async () => (await import('./safe')).disable),
    ),
    'safe-disable': command(
      '--brief --force --no-strict --simulate --wait',
      lazy(async () => (await import('./safe')).safeDisable),
    ),
    relations: command('--full -f', async (pcs, args) => (await import('./relations')).relations(pcs, args)),
    move: command(
      '--autodelete --promoted --strict --wait',
      lazy(async () => (await import('./move')).move),
    ),
    'move-with-constraint': command(
      '--promoted --wait -f',
      lazy(async () => (await import('./move')).constrain('move')),
    ),
    ban: command(
      '--promoted --wait -f',
      lazy(async () => (await import('./move')).constrain('ban')),
    ),
    clear: command(
      '--expired --promoted --wait -f',
      lazy(async () => (await import('./move')).clear),
    ),
    standards: command(
      '',
      lazy(async () => (await import('./agents')).standards),
    ),
    providers: command(
      '',
      lazy(async () => (await import('./agents')).providers),
    ),
    agents: command(
      '',
      lazy(async () => (await import('./agents')).agents),
    ),
    update: command(
      '--agent-validation --force --wait -f',
      lazy(async () => (await import('./meta')).updateCommand(false)),
    ),
    defaults: defaults('rsc'),
    op: {
      commands: {
        defaults: defaults('op'),
        add: command(
          '--force -f',
          lazy(async () => (await import('./op')).opAdd(false)),
        ),
        delete: command(
          '-f',
          lazy(async () => (await import('./op')).opDelete(false)),
        ),
        remove: command(
          '-f',
          lazy(async () => (await import('./op')).opDelete(false)),
        ),
      },
    },
    meta: command(
      '--force --wait -f',
      lazy(async () => (await import('./meta')).metaCommand(false)),
    ),
    group: {
      commands: {
        list: command(
          '-f',
          lazy(async () => (await import('./group')).list),
        ),
        add: command(
          '--after --before --wait -f',
          lazy(async () => (await import('./group')).add),
        ),
        delete: command(
          '--wait -f',
          lazy(async () => (await import('./group')).ungroup),
        ),
        remove: command(
          '--wait -f',
          lazy(async () => (await import('./group')).ungroup),
        ),
      },
    },
    bundle: {
      commands: {
        create: command(
          '--disabled --force --wait -f',
          lazy(async () => (await import('./bundle')).createBundle),
        ),
        reset: command(
          '--disabled --force --wait -f',
          lazy(async () => (await import('./bundle')).resetBundle),
        ),
        update: command(
          '--force --wait -f',
          lazy(async () => (await import('./bundle')).updateBundle),
        ),
      },
    },
    ungroup: command(
      '--wait -f',
      lazy(async () => (await import('./group')).ungroup),
    ),
    clone: command(
      '--force --wait -f',
      lazy(async () => (await import('./clone')).cloneCommand(false)),
    ),
    promotable: command(
      '--force --wait -f',
      lazy(async () => (await import('./clone')).cloneCommand(true)),
    ),
    unclone: command(
      '--wait -f',
      lazy(async () => (await import('./clone')).unclone),
    ),
    manage: command(
      '--monitor -f',
      lazy(async () => (await import('./enable')).manage),
    ),
    unmanage: command(
      '--monitor -f',
      lazy(async () => (await import('./enable')).unmanage),
    ),
    utilization: command(
      '-f',
      lazy(async () => (await import('./meta')).utilization),
    ),
    cleanup: command(
      '--strict',
      lazy(async () => (await import('./upkeep')).cleanup),
    ),
    refresh: command(
      '--force --strict',
      lazy(async () => (await import('./upkeep')).refresh),
    ),
    failcount: failcounts,
    restart: command(
      '--wait',
      lazy(async () => (await import('./upkeep')).restart),
    ),
    relocate: {
      commands: {
        show: command(
          '',
          lazy(async () => (await import('./relocate')).show),
        ),
        'dry-run': command(
          '-f',
          lazy(async () => (await import('./relocate')).relocate(true)),
        ),
        run: command(
          '',
          lazy(async () => (await import('./relocate')).relocate(false)),
        ),
        clear: command(
          '-f',
          lazy(async () => (await import('./relocate')).clear),
        ),
      },
    },
    ...Object.fromEntries(
      DEBUG.map((verb) => [
        verb,
        command(
          '--force --full',
          lazy(async () => (await import('./upkeep')).debug(verb)),
        ),
      ]),
    ),
  },
};
