import { activityStore } from '../../shared/state/activity';

interface ResultView {
  /** Set by the result, whose code is loaded only when there may be one. */
  readonly isAvailable: boolean;
  /** The latest event that brought the result up. */
  readonly occasion?: string;
  readonly isWanted: boolean;
}

/** Whether the column shows the result in place of the text. */
export const useResultView = activityStore<ResultView>(() => ({ isAvailable: false, isWanted: false }));

export const useShowsResult = (): boolean => useResultView(({ isAvailable, isWanted }) => isAvailable && isWanted);

export const showResult = (): void => useResultView.setState({ isWanted: true });

export const showText = (): void => useResultView.setState({ isWanted: false });

/** Each new occasion opens the result once. When there is none any more, the text returns. */
export function announceResult(occasion: string | undefined): void {
  if (occasion === useResultView.getState().occasion) return;

  useResultView.setState({ occasion, isWanted: occasion !== undefined });
}
