/**
 * Calls gRPC methods with messages in JSON. Begin with {@link minos.store.grpc.GrpcClient}. The
 * only package that uses the libraries for gRPC, so other stores load none of them.
 */
@NullMarked
package minos.store.grpc;

import org.jspecify.annotations.NullMarked;
