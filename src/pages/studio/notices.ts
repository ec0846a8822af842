import { create } from 'zustand';
import { LabError, problemText } from '../../lab/format/problem';
import { useSettings } from '../shared/state/settings';

/** The latest thing that the studio had to say; it stays until it is closed, or the next one comes. */
export const useNotice = create<{ text: string; bad: boolean }>()(() => ({ text: '', bad: false }));

export const say = (text: string): void => useNotice.setState({ text, bad: false });

export function complain(error: unknown): void {
  const { language } = useSettings.getState();
  const lines =
    error instanceof LabError
      ? error.problems.map((problem) => problemText(problem, language))
      : [error instanceof Error ? error.message : String(error)];
  useNotice.setState({ text: lines.join('\n'), bad: true });
}
