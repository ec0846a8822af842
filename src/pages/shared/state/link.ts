import {
  type EngineNotice,
  type FromEngine,
  isUserAction,
  type PageNotice,
  type RequestName,
  type Requests,
  type ToEngine,
} from '../../../engine/protocol';

/** The part of the Worker interface that EngineLink uses. */
export interface Port {
  postMessage(message: ToEngine): void;
  onmessage: ((event: MessageEvent<FromEngine>) => void) | null;
}

interface PendingRequest {
  resolve: (answer: unknown) => void;
  reject: (error: Error) => void;
}

/** The page's side of the engine protocol: requests with answers, and one-way notices in both directions. */
export class EngineLink {
  readonly #port: Port;
  readonly #pending = new Map<number, PendingRequest>();
  readonly #listeners = new Set<(notice: EngineNotice) => void>();
  /** Notices received before `begin` was called; null afterwards. */
  #buffered: EngineNotice[] | null = [];
  #nextId = 1;
  /** Number of messages sent that may have changed state that needs saving. */
  actions = 0;
  onAction: (isKey: boolean) => void = () => {};

  constructor(port: Port) {
    this.#port = port;
    port.onmessage = (event) => this.#receive(event.data);
  }

  /** Sends a request. Rejects with the engine's error message if it fails. */
  ask<N extends RequestName>(request: N, params: Requests[N]['params']): Promise<Requests[N]['answer']> {
    const id = this.#nextId++;
    return new Promise<Requests[N]['answer']>((resolve, reject) => {
      this.#pending.set(id, { resolve: resolve as PendingRequest['resolve'], reject });
      this.#send({ id, request, params } as ToEngine);
    });
  }

  tell(notice: PageNotice): void {
    this.#send({ notice });
  }

  #send(message: ToEngine): void {
    this.#port.postMessage(message);
    if (!isUserAction(message)) return;
    this.actions++;
    this.onAction('notice' in message);
  }

  /** Subscribes to notices. Delivery starts when `begin` is called. */
  listen(listener: (notice: EngineNotice) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Delivers the buffered notices and all later ones. Call it once the listeners are registered. */
  begin(): void {
    const buffered = this.#buffered ?? [];
    this.#buffered = null;
    for (const notice of buffered) this.#dispatch(notice);
  }

  #dispatch(notice: EngineNotice): void {
    for (const listener of this.#listeners) listener(notice);
  }

  #receive(message: FromEngine): void {
    if ('notice' in message) {
      if (this.#buffered) this.#buffered.push(message.notice);
      else this.#dispatch(message.notice);
      return;
    }
    const pending = this.#pending.get(message.answerTo);
    this.#pending.delete(message.answerTo);
    if ('error' in message) pending?.reject(new Error(message.error));
    else pending?.resolve(message.answer);
  }
}
