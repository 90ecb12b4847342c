export { isFolder } from '../../../../checker/formats/files/find-history.ts';
