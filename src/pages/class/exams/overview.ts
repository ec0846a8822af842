import { useEffect } from 'react';
import { create } from 'zustand';
import { ClassError } from '../../../classroom/live/protocol';
import type { ExamsOverview } from '../../../classroom/sittings/overview';
import { server } from '../live/connection';

const REFRESH_MS = 1_000;

const useStored = create<{ overview?: ExamsOverview }>()(() => ({}));
let isRefreshing = false;

export async function refreshOverview(): Promise<void> {
  if (isRefreshing) return;

  isRefreshing = true;
  try {
    useStored.setState({ overview: await server.examsOverview() });
  } catch (error) {
    // The connection's banner reports it.
    if (!(error instanceof ClassError)) throw error;
  } finally {
    isRefreshing = false;
  }
}

/** The class's exams, kept up to date while a view shows them. */
export function useExamsOverview(): ExamsOverview | undefined {
  useEffect(() => {
    void refreshOverview();
    const timer = setInterval(refreshOverview, REFRESH_MS);
    return () => clearInterval(timer);
  }, []);
  return useStored(({ overview }) => overview);
}
