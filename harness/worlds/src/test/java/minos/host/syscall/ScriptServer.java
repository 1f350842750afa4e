package minos.host.syscall;

import minos.cluster.Node;

/** A script in the place of a server. */
record ScriptServer(Process process) implements Node {
  @Override
  public String name() {
    return "n1";
  }

  @Override
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void start() {
    throw new AssertionError("no restart was asked for");
  }

  @Override
  public void pause() {
    throw new AssertionError("no pause was asked for");
  }

  @Override
  public void resume() {
    throw new AssertionError("no pause was asked for");
  }

  @Override
  public State state() {
    return process.isAlive() ? State.RUNNING : State.GONE;
  }
}
