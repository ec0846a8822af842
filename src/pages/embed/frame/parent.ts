import { useSettings } from '../../shared/state/settings';
import { languageOf } from '../options';
import type { CommandLine, FromFrame, ToFrame } from '../protocol';
import { runBlock } from './run-block';

export function tellParent(kind: FromFrame['kind']): void {
  parent.postMessage({ kind } satisfies FromFrame, '*');
}

/** Obeys the surrounding page. That can be any site, so all that it can do is choose the appearance and type. */
export function connectParent(): void {
  addEventListener('message', ({ source, data }: MessageEvent<ToFrame | null>) => {
    if (source !== parent) return;

    if (data?.kind === 'appearance')
      useSettings.setState({ language: languageOf(data.language), theme: data.theme === 'dark' ? 'dark' : 'light' });
    if (data?.kind === 'run' && Array.isArray(data.lines) && data.lines.every(isCommandLine)) runBlock(data.lines);
  });

  tellParent('ready');
}

const isCommandLine = (line: CommandLine | null) =>
  typeof line?.text === 'string' && typeof (line.machine ?? '') === 'string';
