/** The resources of one job. Jobs share only the root, which they do not change. */
export interface Workspace {
  /** The image that the machines boot from. */
  readonly root: string;
  readonly scratch: string;
  /** The files in this folder are the job's result. */
  readonly output: string;
  /** The name of the cgroup that holds the containers. */
  readonly cgroup: string;
}
