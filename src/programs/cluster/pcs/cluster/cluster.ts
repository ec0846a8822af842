import { notSimulated } from '../../../../kernel/support';
import type { Pcs } from '../context';
import { PcsError, UsageScreenError } from '../errors';
import { certkey, status as pcsdStatus } from '../pcsd';
import { command, lazy, type Router } from '../router';
import { clusterStatus } from '../status/status';
import { destroy } from './destroy';
import { setup } from './setup';
import { enablement, kill, start, stop } from './start';

async function addOutside(): Promise<void> {
  throw new PcsError(notSimulated('pcs cluster node add-outside', 'pcs cluster node add on a node of the cluster'));
}

async function oldPcsdStatus(pcs: Pcs, args: string[]): Promise<number> {
  pcs.deprecated(
    "This command is deprecated and will be removed. Please use 'pcs pcsd status' or 'pcs status pcsd' instead.",
  );
  pcs.options.allow('--request-timeout');
  return pcsdStatus(pcs, args);
}

function oldCertkey(pcs: Pcs, args: string[]): void {
  pcs.deprecated("This command is deprecated and will be removed. Please use 'pcs pcsd certkey' instead.");
  pcs.options.allow('--force');
  if (args.length !== 2) throw new UsageScreenError(['pcsd', 'certkey']);
  certkey(pcs, args);
}

const REMOTE = '--force --request-timeout --skip-offline';

export const cluster: Router = {
  commands: {
    setup: command(
      '--corosync_conf --enable --force --no-cluster-uuid --no-keys-sync --overwrite --start --wait',
      setup,
    ),
    config: {
      otherwise: 'show',
      commands: {
        show: command(
          '--corosync_conf --output-format',
          lazy(async () => (await import('./config')).showConfig),
        ),
        update: command(
          '--corosync_conf',
          lazy(async () => (await import('./sync')).updateConfig),
        ),
        uuid: {
          commands: {
            generate: command(
              '--corosync_conf --force',
              lazy(async () => (await import('./sync')).generateUuid),
            ),
          },
        },
      },
    },
    authkey: {
      commands: {
        corosync: command(
          REMOTE,
          lazy(async () => (await import('./auth')).authkey),
        ),
      },
    },
    start: command('--all --corosync_conf --request-timeout --wait', start),
    stop: command('--all --force --request-timeout --wait', stop),
    kill: command('', kill),
    enable: command('--all --request-timeout', enablement('enable')),
    disable: command('--all --request-timeout', enablement('disable')),
    auth: command(
      '--corosync_conf --request-timeout -p -u',
      lazy(async () => (await import('./auth')).auth),
    ),
    status: command('--request-timeout -f', clusterStatus),
    'pcsd-status': command('--request-timeout -f', oldPcsdStatus),
    certkey: { run: oldCertkey, options: 'any' },
    sync: {
      otherwise: 'corosync',
      commands: {
        corosync: command(
          '--request-timeout',
          lazy(async () => (await import('./sync')).sync),
        ),
      },
    },
    cib: command(
      '--config -f',
      lazy(async () => (await import('./cib')).printCib),
    ),
    'cib-push': command(
      '--config --wait -f',
      lazy(async () => (await import('./cib')).pushCib),
    ),
    edit: command(
      '--config --wait -f',
      lazy(async () => (await import('./edit')).edit),
    ),
    'cib-upgrade': command(
      '-f',
      lazy(async () => (await import('./cib')).upgradeCib),
    ),
    link: {
      commands: {
        add: command(
          '--force --request-timeout --skip-offline',
          lazy(async () => (await import('./link')).addLink),
        ),
        delete: command(
          '--request-timeout --skip-offline',
          lazy(async () => (await import('./link')).removeLinks),
        ),
        remove: command(
          '--request-timeout --skip-offline',
          lazy(async () => (await import('./link')).removeLinks),
        ),
        update: command(
          '--force --request-timeout --skip-offline',
          lazy(async () => (await import('./link')).updateLink),
        ),
      },
    },
    node: {
      commands: {
        add: command(
          '--enable --force --no-watchdog-validation --request-timeout --skip-offline --start --wait',
          lazy(async () => (await import('./node')).add),
        ),
        delete: command(
          REMOTE,
          lazy(async () => (await import('./node')).remove),
        ),
        remove: command(
          REMOTE,
          lazy(async () => (await import('./node')).remove),
        ),
        clear: command(
          '--force',
          lazy(async () => (await import('./node')).clear),
        ),
        'add-outside': command(
          '--enable --force --no-watchdog-validation --request-timeout --skip-offline --start --wait',
          addOutside,
        ),
        'add-remote': command(
          '--corosync_conf --force --no-default-ops --request-timeout --skip-offline --wait -f',
          lazy(async () => (await import('./remote')).addRemote),
        ),
        'delete-remote': command(
          '--corosync_conf --force --request-timeout --skip-offline -f',
          lazy(async () => (await import('./remote')).removeRemote),
        ),
        'remove-remote': command(
          '--corosync_conf --force --request-timeout --skip-offline -f',
          lazy(async () => (await import('./remote')).removeRemote),
        ),
        'add-guest': command(
          '--corosync_conf --force --request-timeout --skip-offline --wait -f',
          lazy(async () => (await import('./remote')).addGuest),
        ),
        'delete-guest': command(
          '--corosync_conf --force --request-timeout --skip-offline --wait -f',
          lazy(async () => (await import('./remote')).removeGuest),
        ),
        'remove-guest': command(
          '--corosync_conf --force --request-timeout --skip-offline --wait -f',
          lazy(async () => (await import('./remote')).removeGuest),
        ),
      },
    },
    uidgid: command(
      '',
      lazy(async () => (await import('./uidgid')).uidgid),
    ),
    corosync: command(
      '--request-timeout',
      lazy(async () => (await import('./sync')).printConf),
    ),
    reload: command(
      '',
      lazy(async () => (await import('./sync')).reload),
    ),
    report: command(
      '--force --from --to',
      lazy(async () => (await import('./report')).report),
    ),
    destroy: command('--all --force --request-timeout', destroy),
    verify: command(
      '--full -f',
      lazy(async () => (await import('./cib')).verify),
    ),
  },
};
