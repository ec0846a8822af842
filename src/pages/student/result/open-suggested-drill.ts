import { useAttempts } from '../drills/attempts';

/** The code that opens drills is loaded only now. */
export async function openSuggestedDrill(): Promise<void> {
  const [{ openNewDrill }, { suggestionOf }] = await Promise.all([
    import('../drills/open-drill'),
    import('../drills/suggestion'),
  ]);
  await openNewDrill(suggestionOf(useAttempts.getState().attempts));
}
