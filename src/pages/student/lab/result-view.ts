import { activityStore } from '../../shared/state/activity';

interface ResultView {
  /** Set by the result, whose code is loaded only when there may be one. */
  readonly isAvailable: boolean;
  /** The latest event that brought the result up. */
  readonly occasion?: string;
  /** The same, but kept after that event is over. */
  readonly lastOccasion?: string;
  readonly isWanted: boolean;
}

/** Whether the column shows the result in place of the text. */
export const useResultView = activityStore<ResultView>(() => ({ isAvailable: false, isWanted: false }));

export const useShowsResult = (): boolean => useResultView(({ isAvailable, isWanted }) => isAvailable && isWanted);

export const showResult = (): void => useResultView.setState({ isWanted: true });

export const showText = (): void => useResultView.setState({ isWanted: false });

/** Each new occasion opens the result once. When there is none any more, the text returns. */
export function announceResult(occasion: string | undefined): void {
  const { occasion: current, lastOccasion } = useResultView.getState();
  if (occasion === current) return;

  // A refused test comes back whenever a goal is lost again. Only one that has just run is news.
  const isOldTest = occasion === 'tested' && lastOccasion === 'tested';
  const isWanted = occasion !== undefined && !isOldTest;

  useResultView.setState({ occasion, lastOccasion: occasion ?? lastOccasion, isWanted });
}
