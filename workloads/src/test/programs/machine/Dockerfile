# Stands in for a machine: a real sshd, a user with sudo, and one without.
FROM minos-tools
RUN apt-get update && apt-get install -y --no-install-recommends openssh-server sudo python3-minimal libpython3-stdlib \
 && rm -rf /var/lib/apt/lists/* && mkdir /run/sshd \
 && useradd -m -p '*' tester && useradd -m -p '*' guest && echo 'tester ALL=(ALL) NOPASSWD: ALL' >/etc/sudoers.d/tester \
 && printf 'AuthorizedKeysFile /etc/ssh/keys\nUsePAM no\n' >/etc/ssh/sshd_config.d/test.conf && touch /etc/minos-test-machine
CMD ["sh", "-c", "echo \"$KEY\" >/etc/ssh/keys && exec /usr/sbin/sshd -D"]
