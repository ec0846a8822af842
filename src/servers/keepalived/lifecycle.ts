/** The VRRP process takes a configuration into use, and shuts down. */
import { cancelEvents } from '../../kernel/events';
import { suppress } from '../../kernel/expected-errors';
import { plain } from '../../kernel/plain';
import { exists, FileError, writeFile } from '../../machine/files';
import type { VrrpConfig, VrrpInstance } from '../../world/keepalived';
import { claimAddresses, releaseAddress, releaseAddresses, updateDropRules } from './addresses';
import type { Config } from './config/read';
import { resign } from './election';
import { type Router, requestReview, say } from './router';
import { notify, runScript } from './scripts';
import { applyTracking } from './tracking';

export const cancelTimers = ({ world, machine }: Router): void =>
  cancelEvents(world, (event) => event.machine === machine.name && event.type.startsWith('vrrp.'));

/** After a reload, instances, groups and scripts keep their state if they keep their name. */
export function configure(router: Router, config: Config): void {
  const { daemon } = router;
  const old = plain(daemon);
  const named = <T extends { name: string }>(list: readonly T[], name: string) =>
    list.find((each) => each.name === name);
  cancelTimers(router);
  for (const instance of old.instances)
    if (instance.state === 'MASTER' && !named(config.instances, instance.name)) resign(router, instance);
  daemon.instances = config.instances.map((each) => instanceFor(router, each, named(old.instances, each.name)));
  daemon.groups = config.groups.map((group) => ({
    ...group,
    state: named(old.groups, group.name)?.state ?? group.state,
  }));
  daemon.processes = config.processes;
  daemon.files = config.files;
  initializeFiles(router);
  daemon.scripts = config.scripts.map((script) => {
    const { isUp, status } = named(old.scripts, script.name) ?? script;
    if (isUp) say(router, `VRRP_Script(${script.name}) considered successful on reload`);
    return { ...script, isUp, status };
  });
  updateDropRules(router);
  applyTracking(router, true);
  for (const script of daemon.scripts) runScript(router, script);
  requestReview(router.world);
}

function initializeFiles({ world, machine, daemon }: Router): void {
  for (const { path, initial } of daemon.files ?? [])
    if (initial && (initial.overwrites || !exists(machine, path)))
      suppress(FileError, () => writeFile(machine, path, `${initial.value}\n`, { time: world.epoch + world.now }));
}

function instanceFor(router: Router, config: VrrpConfig, old: VrrpInstance | undefined): VrrpInstance {
  const { name, priority, intervalMs } = config;
  const instance: VrrpInstance = {
    state: 'INIT',
    advertAt: router.world.now,
    ...old,
    name,
    config,
    priority,
    intervalMs,
  };
  delete instance.awaitsGroup;
  // A process that was killed has left its addresses behind.
  if (!old) releaseAddresses(router, instance);
  if (old?.state !== 'MASTER') return instance;
  for (const virtual of old.config.addresses) {
    const { address, prefix, device } = virtual;
    if (config.addresses.some((each) => each.address === address && each.prefix === prefix && each.device === device))
      continue;
    say(router, `(${name}) ip address ${address}/${prefix} dev ${device}, no longer exist`);
    releaseAddress(router, virtual);
  }
  claimAddresses(router, instance);
  return instance;
}

export function shutDown(router: Router): void {
  const { daemon } = router;
  for (const instance of daemon.instances) {
    if (instance.state === 'MASTER') resign(router, instance);
    notify(router, instance.config.notify, ['INSTANCE', instance.name, 'STOP', instance.priority]);
  }
  for (const group of daemon.groups) notify(router, group.notify, ['GROUP', group.name, 'STOP', 0]);
  daemon.instances = [];
  daemon.groups = [];
  daemon.scripts = [];
  updateDropRules(router);
  requestReview(router.world);
}
