/** What `import … from 'quorate'` gives. api.ts declares it. */
export { Cluster } from './cluster';
export { ClusterError } from './cluster-error';
