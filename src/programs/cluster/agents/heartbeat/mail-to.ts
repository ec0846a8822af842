import { exists } from '../../../../machine/files';
import { OCF } from '../../../../pacemaker/executor/agent';
import type { Actions, AgentProcess } from '../scripted';
import { marker } from './marker';

async function validate(run: AgentProcess): Promise<number> {
  if (!run.parameters.email) await run.exit(OCF.notConfigured, 'At least 1 Email address has to be given!');
  if (!exists(run.process.machine, '/usr/bin/mail'))
    await run.exit(OCF.notInstalled, "Setup problem: couldn't find command: mail");
  return OCF.ok;
}

/** The action succeeds whether or not the mail is sent. */
async function send(run: AgentProcess, event: string): Promise<number> {
  const { subject = 'Resource Group', email = '' } = run.parameters;
  const line = `${subject} ${event} at ${await run.output('date')} on ${run.process.machine.hostname}`;
  await run.logged('sh', '-c', 'echo "$0" | mail -s "$0" "$@"', line, ...email.split(/[\s,]+/));
  return OCF.ok;
}

const monitor = (run: AgentProcess) => (marker(run, 'MailTo').isSet ? OCF.ok : OCF.notRunning);

/** ocf:heartbeat:MailTo: a mail whenever its group starts or stops. */
export const actions: Actions = {
  async start(run) {
    await validate(run);
    marker(run, 'MailTo').set(true);
    return send(run, 'Takeover in progress');
  },
  async stop(run) {
    await validate(run);
    const started = marker(run, 'MailTo');
    started.set(false);
    return started.isSet ? send(run, 'Migrating resource away') : OCF.ok;
  },
  monitor,
  status: monitor,
  'validate-all': validate,
};
