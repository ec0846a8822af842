/** The few things that a test needs from a browser, whichever protocol drives it. */
export interface Driver {
  goto(url: string): Promise<void>;
  reload(): Promise<void>;
  /** Runs a self-contained function in the page. */
  evaluate<Args extends unknown[], Result>(script: (...args: Args) => Result, ...args: Args): Promise<Result>;
  /** Types with real key events. A newline is Enter. */
  type(text: string): Promise<void>;
  click(x: number, y: number): Promise<void>;
  screenshot(): Promise<Buffer>;
  close(): Promise<void>;
}

/** The W3C WebDriver commands that are used, with their HTTP paths. */
export const COMMANDS = {
  Navigate: 'url',
  Refresh: 'refresh',
  ExecuteScript: 'execute/sync',
  PerformActions: 'actions',
  TakeScreenshot: 'screenshot',
  SetWindowRect: 'window/rect',
} as const;

export type Send = (command: keyof typeof COMMANDS, parameters: object) => Promise<unknown>;

const ENTER = '\uE007';
const SHIFT = '\uE008';

/** A driver for a WebDriver session. */
export async function webDriver(send: Send, close: () => Promise<void>): Promise<Driver> {
  await send('SetWindowRect', { width: 1440, height: 960 });
  const perform = async (source: object) => void (await send('PerformActions', { actions: [source] }));
  return {
    goto: async (url) => void (await send('Navigate', { url })),
    reload: async () => void (await send('Refresh', {})),
    evaluate: (script, ...args) =>
      send('ExecuteScript', { script: `return (${script})(...arguments)`, args }) as Promise<ReturnType<typeof script>>,
    type: (text) => perform({ type: 'key', id: 'keyboard', actions: [...text].flatMap(keystroke) }),
    click: (x, y) =>
      perform({
        type: 'pointer',
        id: 'mouse',
        actions: [
          { type: 'pointerMove', x, y, duration: 0 },
          { type: 'pointerDown', button: 0 },
          { type: 'pointerUp', button: 0 },
        ],
      }),
    screenshot: async () => Buffer.from((await send('TakeScreenshot', { full: false })) as string, 'base64'),
    close,
  };
}

/** WebKit types the unshifted character of a key unless Shift is held. */
function keystroke(character: string): object[] {
  const keys = character === '\n' ? [ENTER] : /[A-Z:>_]/.test(character) ? [SHIFT, character] : [character];
  return [
    ...keys.map((value) => ({ type: 'keyDown', value })),
    ...keys.toReversed().map((value) => ({ type: 'keyUp', value })),
  ];
}
