import type { Withheld } from '../lab/grading/display';
import type { Language } from '../text/translated';
import type { World } from '../world/world';
import type { RunLoop } from './clock/run-loop';
import type { WallClock } from './clock/wall-clock';
import type { Projector } from './feeds/projector';
import type { Refusals } from './feeds/refusals';
import type { StageFeed } from './feeds/stage-feed';
import type { TypedLines } from './feeds/typed-lines';
import type { LabSession } from './labs/lab-session';
import type { Persistence } from './persistence/persistence';
import type { ExplainerPort, SimulationFactory, SimulationPort } from './ports';
import type { EngineNotice } from './protocol';
import type { Origin } from './replay/input-log';
import type { SittingAccess } from './sittings/access';
import type { Terminals } from './terminals/terminals';
import type { TimelineBranch } from './timeline/branch';
import type { Timeline } from './timeline/timeline';
import type { BranchName, OrderViews, PublicView } from './view';
import type { StartWorlds } from './worlds/start-worlds';

/** The parts of `Engine` that its operations use (start-up, time travel, lab switching). Avoids an import cycle. */
export interface EngineContext {
  readonly loop: RunLoop;
  readonly timeline: Timeline;
  readonly terminals: Terminals;
  readonly labSession: LabSession;
  readonly persistence: Persistence;
  readonly examClock: {
    readonly endsAt: number | undefined;
    readonly withheld: Withheld | undefined;
    readonly loggedWithheld: Withheld | undefined;
    readonly isRunning: boolean;
    readonly isPractice: boolean;
    forbids(world: World): boolean;
    watch(): void;
    catchUp(): Promise<void>;
  };
  readonly sittingAccess: SittingAccess;
  readonly startWorlds: StartWorlds;
  readonly projector: Projector;
  readonly stage: StageFeed;
  readonly typedLines: TypedLines;
  readonly refusals: Refusals;
  readonly orders: { viewOf(view: PublicView): OrderViews };
  readonly options: {
    readonly factory: SimulationFactory;
    readonly wallClock: WallClock;
    readonly emit: (notice: EngineNotice) => void;
    readonly searchesInPage?: boolean;
  };
  explainer: ExplainerPort | undefined;
  readonly simulation: SimulationPort;
  readonly world: World;
  readonly displayedWorld: World;
  readonly lab: string | null;
  readonly language: Language;
  wake(): void;
  act<R>(action: () => R | Promise<R>): Promise<R>;
  install(world: World, origin: Origin, why?: 'replaced' | 'lab', branch?: TimelineBranch | null): void;
  expect(change: Promise<void>): void;
  look(branch: BranchName, time: number | null): Promise<void>;
  show(shown: Timeline['shown']): void;
  checkpoint(label: string): void;
  reset(): Promise<void>;
  labLoaded(): Promise<void>;
  openLab(id: string): Promise<void>;
  reportFailure(error: unknown): void;
}
