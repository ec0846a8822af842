import manualPage from '../../../../content/man/commands/ocf-tester.txt?raw';
import { credentialsFor } from '../../../machine/accounts';
import { exists, normalizePath } from '../../../machine/files';
import { OCF } from '../../../pacemaker/executor/agent';
import { BoundOutput, boundProcess, textInput } from '../../../shell/bound';
import { Collector } from '../../../shell/openfile';
import type { Process } from '../../../shell/process';
import { refuse } from '../../kit/errors';
import { helpFrom } from '../../kit/help';
import { optionList, type ParsedArgs } from '../../kit/options';
import { program } from '../../kit/program';

const USAGE = helpFrom(
  manualPage,
  'Usage: ocf-tester [-hvqdX] -n resource_name [-o name=value]* /full/path/to/resource/agent',
);

/** xmllint's exit status for a document that isn't valid. */
const INVALID_XML = 4;

const STOPPED = 'Monitoring a stopped resource should return 7';
const ACTIVE = 'Monitoring an active resource should return 0';
const ENOUGH_OPTIONS = '  Did you supply enough options with -o ?';

const PROBE = { OCF_RESKEY_CRM_meta_interval: '0' };
/** Makes `have_binary` of ocf-shellfuncs find no program. */
const NO_PROGRAMS = { OCF_TESTER_FAIL_HAVE_BINARY: '1' };

interface Call {
  /** What `-v` prints first. */
  readonly heading?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** One run over an agent's actions. Their order and the messages were observed with an agent that notes its calls. */
class Tester {
  #failures = 0;
  /** What the agent printed in its last call, unless that has been shown. */
  #output = '';
  #env: Record<string, string>;

  constructor(
    private readonly process: Process,
    private readonly given: ParsedArgs,
    private readonly agent: string,
  ) {
    this.#env = {
      OCF_ROOT: '/usr/lib/ocf',
      ...process.env,
      OCF_RESKEY_CRM_meta_interval: '10000',
      OCF_RESKEY_CRM_meta_timeout: '20000',
      ...(given.has('d') && { HA_debug: '1' }),
      ...(given.has('X') && { OCF_TRACE_RA: '1' }),
    };
  }

  get #isVerbose(): boolean {
    return this.given.has('v') || this.given.has('X');
  }

  #print(line: string): Promise<void> {
    return this.process.stdout.write(`${line}\n`);
  }

  async #inform(line: string): Promise<void> {
    if (!this.given.has('q')) await this.#print(line);
  }

  async #detail(line: string): Promise<void> {
    if (this.#isVerbose) await this.#print(line);
  }

  #lacks(what: string): Promise<void> {
    return this.#inform(`* Your agent does not support ${what} (optional)`);
  }

  async #call(action: string, { heading = `Testing: ${action}`, env }: Call = {}): Promise<number> {
    await this.#detail(heading);

    const collector = new Collector();
    const stream = new BoundOutput(boundProcess(this.process), collector);
    const options = { env: { ...this.#env, ...env, __OCF_ACTION: action }, stdout: stream, stderr: stream };
    const code = await this.process.run([this.agent, action], options);

    this.#output = collector.text.replace(/\n+$/, '');
    if (this.#output !== '') await this.#detail(this.#output);
    return code;
  }

  async #fail(code: number, message: string): Promise<void> {
    this.#failures++;
    await this.#print(`* rc=${code}: ${message}`);
  }

  async #abort(code: number, message: string): Promise<never> {
    await this.#fail(code, message);
    if (this.#output !== '' && !this.#isVerbose) await this.#print(this.#output);
    await this.#print('Aborting tests');
    return this.process.exit(1);
  }

  async #expect(action: string, wanted: number, message: string, call?: Call): Promise<void> {
    const code = await this.#call(action, call);
    if (code !== wanted) await this.#fail(code, message);
  }

  /** Later tests would mean nothing after this action has failed. */
  async #require(action: string, message: string, call?: Call): Promise<void> {
    const code = await this.#call(action, call);
    if (code !== OCF.ok) await this.#abort(code, message);
  }

  async #checkPermissions(): Promise<void> {
    await this.#detail('Testing permissions with uid nobody');

    const credentials = credentialsFor(this.process.machine, 'nobody');
    const options = { env: this.#env, credentials, stderr: this.process.stderr };
    const { status } = await this.process.capture([this.agent, 'meta-data'], options);
    if (status !== 0) await this.#fail(status, 'Your agent has too restrictive permissions: should be 755');
  }

  /** Of the DTD, only its declaration is checked. */
  async #checkMetadata(): Promise<void> {
    const { process } = this;
    await this.#detail('Testing: meta-data');

    const env = this.#env;
    const { stdout: xml } = await process.capture([this.agent, 'meta-data'], { env, stderr: process.stderr });
    const parsed = await process.run(['xmllint', '--noout', '-'], { stdin: textInput(process, xml) });
    const isUndeclared = parsed === 0 && !/<!DOCTYPE\s+resource-agent\s/.test(xml);
    if (isUndeclared) await process.stderr.write('-:2: validity error : Validation failed: no DTD found !\n');
    if (parsed !== 0 || isUndeclared)
      await this.#fail(parsed || INVALID_XML, 'Your agent produces meta-data which does not conform to ra-api-1.dtd');

    const code = await this.#call('meta-data', { env: NO_PROGRAMS });
    if (code === OCF.unimplemented) await this.#fail(code, 'Your agent does not support the meta-data action');
    else if (code !== OCF.ok) await this.#fail(code, 'The meta-data action cannot fail and must return 0');
  }

  async #validate(name: string): Promise<void> {
    const parameters = this.given.values('o').map((word) => word.split(/=(.*)/s));
    this.#env.OCF_RESOURCE_INSTANCE = name;
    for (const [key, value = ''] of parameters) this.#env[`OCF_RESKEY_${key}`] = value;

    const code = await this.#call('validate-all');
    if (code === OCF.unimplemented) await this.#fail(code, 'Your agent does not support the validate-all action');
    else if (code !== OCF.ok) await this.#abort(code, `Validation failed.${ENOUGH_OPTIONS}`);
  }

  async #reachStopped(): Promise<void> {
    const code = await this.#call('monitor', { heading: 'Checking current state' });
    if (code === OCF.unimplemented) await this.#abort(code, 'Your agent does not support the monitor action');
    if (code === OCF.notRunning) return;

    const isPromoted = code === OCF.promoted;
    if (isPromoted)
      await this.#require('demote', 'Your agent was promoted and could not be demoted', { heading: 'Cleanup, demote' });
    await this.#require('stop', 'Your agent was active and could not be stopped', {
      heading: isPromoted ? 'Cleanup, stop' : 'Testing: stop',
    });
  }

  async #checkFirstStart(): Promise<void> {
    await this.#expect('monitor', OCF.notRunning, STOPPED);

    const code = await this.#call('monitor', { env: { ...PROBE, ...NO_PROGRAMS } });
    if (code !== OCF.notRunning && code !== OCF.notInstalled)
      await this.#fail(
        code,
        'The initial probe for a stopped resource should return 7 or 5 even if all binaries are missing',
      );

    this.#env.OCF_RESKEY_CRM_meta_interval = '20000';
    await this.#require('start', `Start failed.${ENOUGH_OPTIONS}`);
    await this.#expect('monitor', OCF.ok, ACTIVE);
    await this.#expect('monitor', OCF.ok, 'Probing an active resource should return 0', { env: PROBE });
  }

  async #supports(action: string): Promise<boolean> {
    const code = await this.#call(action, { heading: `Checking for ${action} action` });
    if (code === OCF.unimplemented) await this.#lacks(`the ${action} action`);
    return code !== OCF.unimplemented;
  }

  async #checkRoles(): Promise<void> {
    const notified = await this.#call('notify');
    if (notified === OCF.unimplemented) await this.#lacks('the notify action');
    else if (notified !== OCF.ok) await this.#fail(notified, 'The notify action cannot fail and must return 0');

    const canDemote = await this.#supports('demote');
    const canPromote = await this.#supports('promote');
    if (canDemote !== canPromote) {
      this.#failures++;
      return this.#print('* Your agent partially supports promotable clones');
    }
    if (!canPromote) return this.#lacks('promotable clones');

    await this.#expect('demote', OCF.ok, 'Demoting a start resource should not fail', {
      heading: 'Testing: demotion of started resource',
    });
    await this.#expect('promote', OCF.ok, 'Promote failed');
    await this.#require('demote', 'Demote failed');
    await this.#expect('demote', OCF.ok, 'Demoting a demoted resource should not fail', {
      heading: 'Testing: demotion of demoted resource',
    });
    await this.#require('promote', 'Promote failed', { heading: 'Promoting resource' });
    await this.#expect('promote', OCF.ok, 'Promoting a promoted resource should not fail', {
      heading: 'Testing: promotion of promoted resource',
    });
    await this.#require('demote', 'Demote failed', { heading: 'Demoting resource' });
  }

  async #checkRepetitions(): Promise<void> {
    await this.#require('stop', 'Stop failed');
    await this.#expect('monitor', OCF.notRunning, STOPPED);

    await this.#require('start', 'Start failed', { heading: 'Restarting resource...' });
    await this.#expect('monitor', OCF.ok, ACTIVE);
    await this.#expect('start', OCF.ok, 'Starting a running resource is required to succeed', {
      heading: 'Testing: starting a started resource',
    });
    await this.#expect('monitor', OCF.ok, ACTIVE);

    await this.#require('stop', 'Stop could not clean up after multiple starts', { heading: 'Stopping resource' });
    await this.#expect('monitor', OCF.notRunning, STOPPED);
    await this.#expect('stop', OCF.ok, 'Stopping a stopped resource is required to succeed', {
      heading: 'Testing: stopping a stopped resource',
    });
    await this.#expect('monitor', OCF.notRunning, STOPPED);
  }

  async #checkOptionalActions(): Promise<void> {
    const has = async (action: string) =>
      (await this.#call(action, { heading: `Checking for ${action} action` })) !== OCF.unimplemented;

    // The real tool says nothing of an agent that lacks migrate_to.
    if ((await has('migrate_to')) && !(await has('migrate_from'))) await this.#lacks('the migrate action');
    await this.#supports('reload');
  }

  async run(name: string): Promise<number> {
    await this.#inform(`Beginning tests for ${this.agent}...`);
    await this.#checkPermissions();
    await this.#checkMetadata();
    await this.#validate(name);
    await this.#reachStopped();
    await this.#checkFirstStart();
    await this.#checkRoles();
    await this.#checkRepetitions();
    await this.#checkOptionalActions();

    if (this.#failures > 0) refuse(`Tests failed: ${this.agent} failed ${this.#failures} tests`);
    await this.#print(`${this.agent} passed all tests`);
    return 0;
  }
}

export const ocfTester = program(
  {
    options: optionList('-h, --help', '-v', '-q', '-d', '-X', '-n NAME', '-o NAME=VALUE'),
    order: 'first',
    usage: USAGE,
    answers: { help: USAGE },
  },
  (process, given) => {
    const [agent] = given.operands;
    const name = given.value('n') ?? process.env.OCF_RESOURCE_INSTANCE;
    if (!name) refuse(`You must give your resource a name, set OCF_RESOURCE_INSTANCE\n${USAGE.trimEnd()}`);
    if (agent === undefined || !exists(process.machine, normalizePath(agent, process.cwd)))
      refuse(`You must provide the full path to your resource agent\n${USAGE.trimEnd()}`);

    return new Tester(process, given, agent).run(name);
  },
);
