import type { RunningProcess } from '../../../shell/running';
import { DeviceTty, TerminalDevice } from '../../../shell/tty';
import { refuse } from '../../kit/errors';
import { Screen } from '../../kit/screen';

/** So many characters may a pane's programs write before they have to let time pass, and for how many ms. */
const BURST = 32_768;
const BREATH_MS = 50;

export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** What a new pane runs: a login shell where there are no words. */
export interface Launch {
  readonly words: readonly string[];
  readonly cwd: string;
}

/** A terminal of its own, with what runs on it. */
export class Pane {
  readonly screen = new Screen(80, 24);
  readonly device: TerminalDevice;
  readonly process: RunningProcess;
  area: Area = { x: 0, y: 0, width: 80, height: 24 };
  /** Rows by which it is scrolled back; null outside of copy mode. */
  scrolled: number | null = null;

  constructor(
    readonly id: number,
    server: RunningProcess,
    { words, cwd }: Launch,
    changed: () => void,
  ) {
    const { table } = server;
    let written = 0;
    const output = (text: string) => {
      this.screen.write(text);
      changed();
      written += text.length;
      if (written < BURST) return;
      written = 0;
      this.device.pause(true);
      table.runtime.tasks.timer(BREATH_MS, () => this.device.pause(false));
    };
    this.device = new TerminalDevice(80, 24, { output });
    const { path, free } = table.allocateTerminal(server.machineName);
    const argv =
      words.length === 0
        ? ['-bash']
        : words.length === 1
          ? ['bash', '-c', ...words]
          : ['bash', '-c', 'exec "$@"', 'bash', ...words];
    const started = table.spawn(server, argv, {
      executable: 'bash',
      cwd,
      env: { ...server.env, TERM: 'screen', TMUX_PANE: `%${id}` },
      tty: new DeviceTty(this.device, path),
      fds: new Map([0, 1, 2].map((fd) => [fd, this.device.file])),
      group: 'new',
    });
    if (started.kind === 'failed') {
      free();
      refuse(`create pane failed: ${started.message}`);
    }
    this.process = started.process;
    this.device.foreground = this.process.group;
    this.process.atEnd.push(free);
  }

  /** Name of the program in the foreground. */
  get command(): string {
    const front = [...this.process.table.processes].find(({ group }) => group === this.device.foreground);
    return ((front ?? this.process).argv[0] ?? '').replace(/^-|.*\//, '');
  }

  place(area: Area): void {
    this.area = area;
    if (area.width === this.screen.width && area.height === this.screen.height) return;
    this.screen.resize(area.width, area.height);
    this.device.resize(area.width, area.height);
  }

  hangUp(): void {
    this.device.foreground?.signal('HUP');
    this.device.hangUp();
  }
}
