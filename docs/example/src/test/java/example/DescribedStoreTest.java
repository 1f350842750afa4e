package example;

import minos.junit.LinearizabilityTest;

/** The server of this project, as minos.yaml describes it. */
class DescribedStoreTest {
  @LinearizabilityTest(program = "minos.yaml")
  void keeps_its_registers() {}
}
