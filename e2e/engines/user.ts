import { expect } from '@playwright/test';
import type { Driver } from './driver';

const POLLING = { timeout: 60_000, intervals: [50, 100, 250] };

/** Page object for any of the three pages, on top of a Driver. */
export class User {
  constructor(readonly driver: Driver) {}

  /** Waits for a visible element that contains `text`, and returns its centre. */
  async see(selector: string, text = ''): Promise<[x: number, y: number]> {
    const locate = (query: string, wanted: string): [number, number] | null => {
      const element = [...document.querySelectorAll(query)].find(
        (each) => each.textContent?.includes(wanted) && each.getClientRects().length > 0,
      );
      element?.scrollIntoView({ block: 'nearest' });
      const box = element?.getBoundingClientRect();
      return box ? [Math.round(box.x + box.width / 2), Math.round(box.y + box.height / 2)] : null;
    };
    let centre: [number, number] | null = null;
    const look = async () => (centre = await this.driver.evaluate(locate, selector, text));
    await expect.poll(look, { ...POLLING, message: `${selector} with "${text}"` }).not.toBeNull();
    return centre ?? [0, 0];
  }

  async click(selector: string, text = ''): Promise<void> {
    await this.driver.click(...(await this.see(selector, text)));
  }

  /** Waits until a machine's screen matches. */
  async read(machine: string, pattern: RegExp): Promise<void> {
    const screen = () => this.driver.evaluate((name) => window.quorate?.screen(name) ?? '', machine);
    await expect.poll(screen, POLLING).toMatch(pattern);
  }

  async focusTerminal(machine: string): Promise<void> {
    await this.click(`.terminal-panel[data-machine="${machine}"]`);
    await this.read(machine, /[#$]$/);
  }

  /** Types a command into the focused terminal, and waits for the next prompt. */
  async run(machine: string, line: string): Promise<void> {
    await this.driver.type(`${line}\n`);
    await this.read(machine, new RegExp(`${RegExp.escape(line)}\\n[^]*[#$]$`));
  }
}
