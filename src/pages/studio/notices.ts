import { create } from 'zustand';
import { LabError, problemText } from '../../lab/format/problem';
import { errorText } from '../shared/error-text';
import { useSettings } from '../shared/state/settings';

/** The notice at the bottom of the page. It stays until it is closed or replaced. */
export const useNotice = create<{ text: string; isError: boolean }>()(() => ({ text: '', isError: false }));

export const showNotice = (text: string): void => useNotice.setState({ text, isError: false });

/** An error is about what the author tried in the step that they leave. Other notices still apply. */
export const closeErrorNotice = (): void => useNotice.setState((notice) => (notice.isError ? { text: '' } : notice));

export function showErrorNotice(error: unknown): void {
  const { language } = useSettings.getState();
  const lines =
    error instanceof LabError ? error.problems.map((problem) => problemText(problem, language)) : [errorText(error)];
  useNotice.setState({ text: lines.join('\n'), isError: true });
}
