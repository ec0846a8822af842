import type * as Api from './api';

export class ClusterError extends Error implements Api.ClusterError {
  override readonly name = 'ClusterError';
  readonly code: Api.ClusterErrorCode;

  constructor(code: Api.ClusterErrorCode, message: string, options?: ErrorOptions) {
    super(message, options);
    this.code = code;
  }
}

export const noSuchName = (kind: string, name: string, names: readonly string[]): string =>
  `no ${kind} "${name}"; there are${names.length > 0 ? `: ${names.join(', ')}` : ' none'}`;
