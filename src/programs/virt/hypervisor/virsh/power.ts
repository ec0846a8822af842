import { notSimulated } from '../../../../kernel/support';
import { domainName } from '../../../../machine/domain';
import { appendDomainLog, domainLogPath } from '../../../../machine/domain-log';
import { removeFileIfThere } from '../../../../machine/files';
import { pause, requestShutdown, reset, resume } from '../../../../machine/power';
import { pressPowerKey } from '../../../../machine/power-key';
import type { Element } from '../../../../world/xml';
import { warn } from '../../../kit/program';
import { isOn } from '../domains';
import type { Connection } from '../libvirt/connection';
import { parseDefinition, textOf } from '../libvirt/definition';
import {
  awaitLocks,
  createDomain,
  destroyDomain,
  failedStartLines,
  isPersistent,
  mustRun,
  onDomain,
  type Site,
  saveDomain,
  setAutostart,
  startDomain,
  tryStart,
} from '../libvirt/domain';
import { attempt, invalid, LibvirtError } from '../libvirt/errors';
import { guestAgentError } from '../libvirt/guest-agent';
import { type Answer, type Call, type Command, type Commands, done, fileText, ofDomain } from './command';
import { openConsole } from './console';

/** A command that does something to a domain that runs. */
function control(verb: string, said: string, act: (site: Site, call: Call) => void): Command {
  return ofDomain(async (guest, call) => {
    const mode = call.args.value('mode') ?? 'acpi';
    if (!/^((acpi|agent|initctl|signal|paravirt),?)+$/.test(mode))
      throw new LibvirtError(
        `Unknown mode ${mode} value, expecting 'acpi', 'agent', 'initctl', 'signal' or 'paravirt'`,
      );
    await attempt(`Failed to ${verb} domain '${domainName(guest)}'`, async () => {
      mustRun(guest);
      if (!mode.includes('acpi')) throw guestAgentError(call.libvirt.host, guest);
      await call.process.sleep(300);
      onDomain(call.libvirt, guest.name, (site) => act(site, call));
    });
    return done(`Domain '${domainName(guest)}' ${said}`);
  });
}

async function started(call: Call, name: string, said: string): Promise<Answer> {
  if (call.args.has('paused')) call.libvirt.transact((world) => pause(world, name));
  if (!call.args.has('console')) return done(said);
  await call.process.stdout.write(`${said}\n`);
  return openConsole(call.libvirt, name, call.escape);
}

const dropSaved = ({ guest }: Site) => delete guest.saved;

const start = ofDomain(async (guest, call) => {
  if (isOn(guest)) throw new LibvirtError('Domain is already active');
  // A second domain's name lands here.
  if (!/^[\d,]*$/.test(call.args.get('pass-fds')))
    throw new LibvirtError(`Unable to parse FD number '${call.args.get('pass-fds')}'`);
  if (call.args.has('pass-fds')) await warn(call.process, notSimulated("option --pass-fds of 'start'"));
  if (call.args.has('force-boot')) onDomain(call.libvirt, guest.name, dropSaved);
  await attempt(`Failed to start domain '${domainName(guest)}'`, () => startDomain(call.libvirt, guest.name));
  return started(call, guest.name, `Domain '${domainName(guest)}' started`);
});

/** A failure undoes the whole transaction, so its log is written in another. Throws LibvirtError. */
function createAndStart(libvirt: Connection, definition: Element): void {
  let log = '';
  const start = (site: Site) => {
    const problem = tryStart(site, libvirt.isMock);
    if (problem) log = failedStartLines(site, problem);
    return problem;
  };

  try {
    libvirt.transact((world, host) => void createDomain(world, host, definition, start));
  } finally {
    if (log) libvirt.transact((world, host) => appendDomainLog(world, host, textOf(definition, 'name'), log));
  }
}

const create: Command = async (call) => {
  const { process, libvirt, args } = call;
  const text = fileText(process, args.get('file'));
  const name = await attempt(`Failed to create domain from ${args.get('file')}`, async () => {
    const root = parseDefinition(text, 'domain');
    await awaitLocks(libvirt, root);
    createAndStart(libvirt, root);
    return textOf(root, 'name');
  });
  return started(call, name, `Domain '${name}' created from ${args.get('file')}`);
};

const destroy = ofDomain(async (guest, { libvirt, args }) => {
  await attempt(`Failed to destroy domain '${domainName(guest)}'`, () => destroyDomain(libvirt, guest));
  if (args.has('remove-logs'))
    libvirt.transact((world, host) =>
      removeFileIfThere(host, domainLogPath(domainName(guest)), world.epoch + world.now),
    );
  return done(`Domain '${domainName(guest)}' destroyed`);
});

const shutdown = control('shutdown', 'is being shutdown', ({ world, guest }) => {
  if (guest.power === 'paused') throw invalid('domain is not running');
  pressPowerKey(world, guest);
});

const goOn = control('resume', 'resumed', ({ world, guest }) => {
  if (guest.power !== 'paused') throw invalid('domain is already running');
  resume(world, guest.name);
  guest.stateReason = 'unpaused';
});

const autostart = ofDomain(async (guest, { libvirt, args }) => {
  const name = domainName(guest);
  const mark = args.has('disable') ? 'unmark' : 'mark';
  await attempt(`Failed to ${mark} domain '${name}' as autostarted`, () =>
    onDomain(libvirt, name, (site) => {
      if (!isPersistent(site.guest)) throw invalid('cannot set autostart for transient domain');
      setAutostart(site, mark === 'mark');
    }),
  );
  return done(`Domain '${name}' ${mark}ed as autostarted`);
});

const save = ofDomain(async (guest, { process, libvirt, args }) => {
  const name = domainName(guest);
  await process.sleep(1800);
  await attempt(`Failed to save domain '${name}' state`, () =>
    onDomain(libvirt, name, (site) => {
      if (args.has('running')) resume(site.world, guest.name);
      if (args.has('paused')) pause(site.world, guest.name);
      saveDomain(site);
    }),
  );
  return done(`${args.has('verbose') ? 'Managedsave: [100 %]' : ''}\nDomain '${name}' state saved by libvirt`);
});

const removeSaved = ofDomain((guest, { libvirt }) => {
  const name = domainName(guest);
  onDomain(libvirt, name, dropSaved);
  return {
    done: guest.saved
      ? `Removed managedsave image for domain '${name}'`
      : `Domain '${name}' has no manage save image; removal skipped`,
  };
});

/** Nobody is logged in at a guest's keyboard: only systemd listens there, for Ctrl-Alt-Del. */
const sendKey = ofDomain((guest, { libvirt, args: { rest } }) => {
  const wrong = rest.length === 0 ? '' : rest.find((key) => !/^KEY_[A-Z0-9]+$/.test(key));
  if (wrong !== undefined) throw new LibvirtError(`invalid keycode: '${wrong}'`);
  mustRun(guest);
  if (['CTRL', 'ALT', 'DELETE'].every((name) => rest.some((key) => key.endsWith(name))))
    libvirt.transact((world) => requestShutdown(world, guest.name, 'reboot'));
  return '';
});

export const powerCommands: Commands = {
  'autostart <domain> [--disable]  Start a domain with the host, or not': autostart,
  "console <domain> [!--devname <string>] [--force] [--safe]  Open a domain's console": ofDomain(({ name }, call) =>
    openConsole(call.libvirt, name, call.escape),
  ),
  'create <file> [--console] [--paused] [!--autodestroy] [!--pass-fds <string>] [--validate] [--reset-nvram]  Start a transient domain from a file':
    create,
  'destroy <domain> [--graceful] [--remove-logs]  Pull the plug of a domain': destroy,
  'managedsave <domain> [--bypass-cache] [--running] [--paused] [--verbose]  Stop a domain so that its next start goes on from here':
    save,
  'managedsave-remove <domain>  Have its next start be a boot after all': removeSaved,
  'reboot <domain> [--mode <string>]  Ask a domain to restart': control(
    'reboot',
    'is being rebooted',
    ({ world, guest }) => requestShutdown(world, guest.name, 'reboot'),
  ),
  "reset <domain>  Press a domain's reset button": control(
    'reset',
    'was reset',
    ({ world, guest }, { libvirt }) => libvirt.isMock || reset(world, guest.name),
  ),
  'resume <domain>  Let a suspended domain go on': goOn,
  "send-key <domain> [[--keycode] <string>]...  Press keys on a domain's keyboard": sendKey,
  'shutdown <domain> [--mode <string>]  Ask a domain to shut down': shutdown,
  'start <domain> [--console] [--paused] [!--autodestroy] [--bypass-cache] [--force-boot] [--pass-fds <string>] [--reset-nvram]  Start a domain':
    start,
  'suspend <domain>  Stop a domain where it is': control('suspend', 'suspended', ({ world, guest }) =>
    pause(world, guest.name),
  ),
};
