/** What a student could find out by typing. Each command runs in a copy of the world, and nothing here asks the judge. */
import { experiment } from '../../../src/analysis/diagnosis/experiment';
import type { Millis } from '../../../src/world/time';
import type { World } from '../../../src/world/world';
import type { Scene } from './scenes';

/** `silent`: nothing is there, or it never replies. `wrong`: an HTTP error. */
export type Reply = 'right' | 'wrong' | 'silent';

const HTTP_PORTS = ['80', '8080'];
const TRIES_ON_LOSSY_LINK = 20;

export class Terminal {
  /** Each command with its output, for the report of a false headline. */
  readonly transcript: string[] = [];
  /** How long the slowest command took. The cluster may have moved on meanwhile. */
  elapsedMs: Millis = 0;
  readonly scene: Scene;
  readonly #world: World;
  readonly #earlier: readonly World[];
  readonly #results = new Map<string, ReturnType<typeof experiment>>();

  /** `earlier` holds the worlds that led to `world`, oldest first. */
  constructor(scene: Scene, world: World, earlier: readonly World[]) {
    this.scene = scene;
    this.#world = world;
    this.#earlier = earlier;
  }

  /** The terminal of the first recorded moment from `time` on. */
  at(time: Millis): Terminal {
    return new Terminal(this.scene, this.#earlier.find(({ now }) => now >= time) ?? this.#world, []);
  }

  /** The terminal at the start of the run. */
  before(): Terminal {
    return this.at(0);
  }

  /** The terminal of the copy in which a command has run. */
  after({ world }: { world: World }): Terminal {
    return new Terminal(this.scene, world, []);
  }

  /** Null if the machine takes no commands. */
  async run(machine: string, text: string) {
    const line = `${machine}# ${text}`;
    const known = this.#results.get(line);
    if (known) return known;

    const pending = experiment(this.#world, { machine, text });
    this.#results.set(line, pending);

    const result = await pending;
    this.elapsedMs = Math.max(this.elapsedMs, (result?.world.now ?? 0) - this.#world.now);
    this.transcript.push(`${line}\n${result ? result.stdout + result.stderr : '(no prompt)'}`);
    return result;
  }

  async output(machine: string, text: string): Promise<string> {
    return (await this.run(machine, text))?.stdout.replaceAll('.example.com', '') ?? '';
  }

  async hasPrompt(machine: string): Promise<boolean> {
    return (await this.run(machine, 'true')) !== null;
  }

  get #guests(): string[] {
    return Object.values(this.#world.machines).flatMap(({ kind, name }) => (kind === 'guest' ? name : []));
  }

  bootTime(machine: string): Promise<string> {
    return this.output(machine, 'uptime -s');
  }

  /** Whether a machine has been up since the start of the run. */
  async hasKeptRunning(machine: string): Promise<boolean> {
    const booted = await this.bootTime(machine);
    return booted !== '' && booted === (await this.before().bootTime(machine));
  }

  /** Whether some node fails to take a node down by fencing it. */
  async survivesFencing(node: string): Promise<boolean> {
    const name = await this.run(node, 'crm_node -n');
    for (const other of this.#guests.filter((each) => each !== node)) {
      if ((await this.output(other, 'crm_node -n')) === '') continue;

      const result = await this.run(other, `stonith_admin --reboot ${name?.stdout.trim()}`);
      if (result?.status !== 0) return true;
      if ((await this.after(result).bootTime(node)) === (await this.bootTime(node))) return true;
    }
    return false;
  }

  /** Whether some guest gets no answer from another that is up. */
  async losesPackets(): Promise<boolean> {
    const addresses = (await this.everywhere('corosync-cfgtool -s')).flatMap(
      (text) => text.match(/(?<=addr\s+= )\S+/g) ?? [],
    );
    const pings = addresses.map((address) => `ping -c 1 -W 1 ${address} > /dev/null || echo lost &`).join(' ');
    return (await this.everywhere(`pidof -q corosync && { ${pings} wait; }`)).some((text) => text.includes('lost'));
  }

  async hasUnreachableNode(): Promise<boolean> {
    for (const name of this.#guests) {
      const address = /inet (192\.168\.90\.\d+)/.exec(await this.before().output(name, 'ip -o address'))?.[1];
      if (address && (await this.reply(address)) === 'silent') return true;
    }
    return false;
  }

  async serviceReplies(): Promise<Reply[]> {
    const replies: Reply[] = [];
    for (const endpoint of this.scene.endpoints) replies.push(await this.reply(endpoint));
    return replies;
  }

  /** The output on each guest. */
  async everywhere(text: string): Promise<string[]> {
    const outputs: string[] = [];
    for (const name of this.#guests) outputs.push(await this.output(name, text));
    return outputs;
  }

  /** What `pcs status` prints of each node that runs Pacemaker. `crm_mon` prints the same without pcs's start-up time. */
  async statuses(): Promise<string[]> {
    return (await this.everywhere('timeout 1 crm_mon -1 -r -f -R -m2')).filter((text) => text.includes('Current DC'));
  }

  async statusShows(pattern: string): Promise<boolean> {
    return (await this.statuses()).some((text) => new RegExp(pattern).test(text));
  }

  /** On a lossy link, one try says nothing about the service. */
  #repeated(command: string): string {
    const isLossy = this.#world.faults.some(({ lossPercent }) => lossPercent);

    return isLossy ? Array.from({ length: TRIES_ON_LOSSY_LINK }, () => command).join(' || ') : command;
  }

  /** `endpoint` is `ADDRESS:PORT`, with a path if need be, or an address to ping. */
  async reply(endpoint: string): Promise<Reply> {
    const port = /:(\d+)/.exec(endpoint)?.[1];
    if (!port)
      return (await this.run('host', this.#repeated(`ping -c 1 -W 1 ${endpoint}`)))?.status === 0 ? 'right' : 'silent';

    const result = await this.run(
      'host',
      this.#repeated(`curl -sSv -m 1 -o /dev/null -w '%{http_code}' http://${endpoint}`),
    );
    if (!HTTP_PORTS.includes(port)) return result?.stderr.includes('Connected to') ? 'right' : 'silent';
    if (result?.status !== 0) return 'silent';

    return Number(result.stdout.slice(-3)) < 400 ? 'right' : 'wrong';
  }
}
